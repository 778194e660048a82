-- Copyright: (c) 2026, FraiseQL contributors
-- GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
-- SPDX-License-Identifier: GPL-3.0-or-later
--
-- HAProxy runs this program to close the sessions of a member that is out of service. Its own on-marked-down would also close them if only
-- the health agent is silent. Here, that takes one more reason: PostgreSQL is silent, too, or another member is primary.

-- Milliseconds between two looks at HAProxy's checks, by backend.
local PAUSES = { primary = 50, replicas = 500 }
-- Milliseconds between two questions to PostgreSQL while its agent is silent.
local ASK_AGAIN = 250
-- Seconds. The kernel of a busy host accepts a connection at once, but PostgreSQL has to start a process for it.
local CONNECT, ANSWER = 0.2, 2
-- PostgreSQL answers this request for TLS with one byte, without a login.
local SSL_REQUEST = string.pack(">I4I4", 8, 80877103)
-- Results of a check: the agent said yes, or no.
local YES, NO = "L7OK", "L7STS"

-- The member that reported last that it is primary, until its sessions are closed.
local last_primary = ""

local function postgresql_answers(server)
  local socket = core.tcp()
  socket:settimeout(CONNECT)
  local answer = socket:connect((server:get_addr():gsub("[%[%]]", "")))
  if answer then
    socket:settimeout(ANSWER)
    answer = socket:send(SSL_REQUEST) and socket:receive(1)
  end
  socket:close()
  return answer ~= nil
end

local function close_if_down(server)
  if server:get_stats().status:find("^DOWN") then
    server:shut_sess()
    return true
  end
end

local function note_primary(backend, name)
  if name ~= last_primary then
    last_primary = name
    for _, other in pairs(backend.servers) do
      close_if_down(other)
    end
  end
end

local function look(backend, name, server, of_primary)
  local seen = server:get_stats()
  local check, leads = (seen.check_status or ""):match("[%w]*$"), of_primary and name == last_primary
  if check == YES then
    if of_primary then
      note_primary(backend, name)
    end
  elseif seen.scur > 0 or leads then
    if check ~= NO and (leads or not of_primary) and postgresql_answers(server) then
      core.msleep(ASK_AGAIN)
    elseif close_if_down(server) and of_primary and name == last_primary then
      last_primary = ""
    end
  end
end

core.register_fetches("last_primary", function()
  return last_primary
end)

core.register_init(function()
  for purpose, pause in pairs(PAUSES) do
    local backend = core.backends[purpose]
    for name, server in pairs(backend.servers) do
      core.register_task(function()
        while true do
          -- An error must not end this loop: the sessions would then stay on a lost primary.
          local worked, problem = pcall(look, backend, name, server, purpose == "primary")
          if not worked then
            core.Warning(("%s/%s: %s"):format(purpose, name, problem))
            close_if_down(server)
          end
          core.msleep(pause)
        end
      end)
    end
  end
end)

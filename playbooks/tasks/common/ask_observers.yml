---
# Included on localhost. Needs: confirmed, observers, earlier_answers. Sets: observer_answers.
- name: common | ask_observers | Ask the observers, or report which one hangs
  any_errors_fatal: false
  block:
    - name: common | ask_observers | Ask each observer whether it can run the operation
      fraiseql.resilience.shell_info:
        cmd: |
          find {{ spent | quote }} -type f -mtime -30 -printf '%f\n' 2>/dev/null
          test ! -e /etc/fraiseql-resilience/observer.json || echo observer
          test ! -e /var/lib/fraiseql-resilience/incomplete || echo incomplete
          test -e /etc/fraiseql-resilience/member.json || exit 0
          echo member
          runuser --user=postgres -- timeout 3 psql -XAtqw --dbname='dbname=postgres options=-csearch_path=pg_catalog' \
            --port={{ confirmed.layout.hosts[item].settings.resilience_postgresql_port }} \
            --command="SELECT CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END" || true
      vars:
        spent: "{{ hostvars[item].resilience_approval_spent_directory | default('/var/lib/fraiseql-resilience-approvals', true) }}"
      delegate_to: "{{ item }}"
      loop: "{{ observers }}"
      # A frozen host accepts the connection, and never answers.
      timeout: 20
      ignore_unreachable: true
      register: observers_asked
  rescue:
    - name: common | ask_observers | Report which observers cannot be used
      ansible.builtin.debug:
        msg: "{{ observers_asked.results | rejectattr('stdout_lines', 'defined') | map(attribute='item') }}"

- name: common | ask_observers | Store the answers of the observers in a variable
  ansible.builtin.set_fact:
    observer_answers: "{{ earlier_answers + observers_asked.results }}"

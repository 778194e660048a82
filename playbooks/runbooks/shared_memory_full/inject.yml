---
# Fill most of the primary's shared memory with the file of a crashed program. Parallel queries need this space.
- name: "Inject the fault: fill /dev/shm on the primary"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Fill /dev/shm on the primary to inject the fault
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: shared_memory_full
        host: "{{ cluster.primary }}"
        detail: "{{ cluster.primary }}: only 3 % of /dev/shm is free, because of an unused file"
        segment: lab-fault-segment
        made: |
          read -r size free < <(df --block-size=1 --output=size,avail /dev/shm | tail -n 1)
          fallocate --length "$((free - size * 3 / 100))" /dev/shm/{{ segment }}
        undone: rm -f /dev/shm/{{ segment }} /var/tmp/{{ segment }} /var/lib/fraiseql-resilience-shared-memory/*/{{ segment }}

---
# Take the data of etcd away on most of its hosts.
- name: "Inject the fault: most hosts of etcd lose its data"
  hosts: "resilience_observer_{{ resilience_cluster }}"
  gather_facts: false
  tasks:
    - name: Kill etcd on the host, and hide its data
      ansible.builtin.include_tasks: ../../practice/tasks/fault.yml
      vars:
        fault: etcd_lost
        host: "{{ etcd_host }}"
        detail: "etcd on {{ etcd_host }} has lost its data"
        data: "{{ ('/var/lib/etcd/' ~ resilience_cluster) | quote }}"
        made: |
          systemctl kill --signal=KILL etcd.service
          systemctl stop etcd.service
          mv --no-target-directory {{ data }} /var/lib/etcd.hidden
        undone: |
          if [ ! -e {{ data }} ]; then mv --no-target-directory /var/lib/etcd.hidden {{ data }}; fi
          rm --recursive --force /var/lib/etcd.hidden
          systemctl start --no-block etcd.service
      loop: "{{ resilience_layout.etcd[: resilience_layout.etcd | length // 2 + 1] }}"
      loop_control:
        loop_var: etcd_host

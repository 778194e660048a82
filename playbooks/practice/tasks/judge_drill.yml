---
# Included on the observer as the last task of a drill that may run outside a lab. Needs: what common/judge.yml needs, but drill_checks
# and drill_not_tested instead of more_checks and not_tested.
# After a partition, etcd may need longer than PostgreSQL to reach the other hosts. The last task judges the answers.
- name: judge_drill | Wait until etcd is healthy on the hosts that were cut off
  ansible.builtin.uri:
    url: "https://{{ resilience_layout.hosts[item].place }}:{{ resilience_layout.hosts[item].settings.etcd_client_port }}/health"
    ca_path: "{{ resilience_host.tls.ca }}"
    client_cert: "{{ resilience_host.tls.cert }}"
    client_key: "{{ resilience_host.tls.key }}"
    timeout: 5
    use_proxy: false
  loop: "{{ drill_plan.victims | intersect(resilience_layout.etcd) if cluster.engine == 'patroni' and drill_plan.kind in ['cut', 'isolated'] else [] }}"
  register: etcd_back
  until: etcd_back.status == 200
  retries: 100
  delay: 2
  failed_when: false

- name: judge_drill | Find out whether a page was sent, and end the record of the drill
  when: not drill_plan.in_lab
  block:
    - name: judge_drill | Read which alerts fired, and which messages Alertmanager sent
      ansible.builtin.include_tasks: ask_prometheus.yml
      vars:
        seconds: "{{ now().timestamp() | int - drill_began }}"
        queries:
          # For how many seconds each new alert fired.
          - >-
            5 * count_over_time(ALERTS{alertstate="firing",severity=~"sev1|sev2"}[{{ seconds }}s:5s])
            unless (ALERTS offset {{ seconds }}s)
          - sum by (integration) (increase(alertmanager_notification_requests_total[{{ seconds }}s]))
          - sum by (integration) (increase(alertmanager_notification_requests_failed_total[{{ seconds }}s]))
      when: resilience_layout.monitoring

    - name: judge_drill | Read whether the alerts have opened an incident
      ansible.builtin.include_tasks: open_incidents.yml

    - name: judge_drill | Record that no drill runs
      ansible.builtin.include_tasks: end_record.yml
      vars:
        recorder: "{{ inventory_hostname }}"

    - name: judge_drill | Show how to close the incident of the drill
      ansible.builtin.debug:
        msg: >-
          The drill's alerts opened the incident {{ incidents.open | join(' and ') }}. Close it before the next drill: run the playbook
          incident with -e resilience_incident_mode=closed. Its review will say that it was a drill.
      register: result_lines
      when: incidents.open | length > 0

- name: judge_drill | Judge the drill and sign its evidence
  ansible.builtin.include_tasks: ../../tasks/common/judge.yml
  vars:
    pages: >-
      {{ {'checks': [], 'not_tested': []} if drill_plan.in_lab
         else prometheus_asked.results | default([]) | map(attribute='json.data.result')
              | fraiseql.resilience.drill_pages(hostvars[drill_plan.monitor].monitoring_receivers | default([]), incidents.open) }}
    without_etcd: "{{ etcd_back.results | default([]) | rejectattr('status', '==', 200) | map(attribute='item') }}"
    etcd_missing: {name: etcd_is_back, verdict: failed, reason: "etcd is still not healthy on {{ without_etcd | join(', ') }}"}
    more_checks: "{{ drill_checks | default([]) + pages.checks + ([etcd_missing] if without_etcd else []) }}"
    not_tested: "{{ drill_not_tested + drill_plan.not_tested + pages.not_tested }}"
    deadlines: "{{ drill_plan.deadlines }}"

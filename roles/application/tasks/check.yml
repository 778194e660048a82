---
- name: check | Wait until the application is ready, or report why it is not
  when: not ansible_check_mode
  block:
    # Each attempt takes longer than its delay, so the time decides, not the number of attempts.
    - name: check | Set the time until which the application must be ready
      ansible.builtin.set_fact:
        __application_awaited: "{{ now().timestamp() + application_ready_seconds }}"

    - name: check | Wait until the application has started, is alive and ready
      ansible.builtin.uri:
        url: "{{ item }}"
        timeout: 5
        use_proxy: false
      loop: "{{ [application_startup_url, application_liveness_url, application_readiness_url] | select }}"
      register: __application_answers
      until: __application_answers.status == 200 or now().timestamp() > __application_awaited | float
      retries: "{{ application_ready_seconds }}"
      delay: 1

  rescue:
    - name: check | Report why the application is not ready
      fraiseql.resilience.require:
        that: false
        message: >-
          {{ __application_unit }} is not ready on {{ inventory_hostname }} after {{ application_ready_seconds }} s:
          {{ __application_wrong | join('; ') }}
        next_step: read why it does not start
        next_shell: journalctl --lines 50 --unit {{ __application_unit }}
        changed: true
      vars:
        __application_wrong: >-
          {%- set found = [] -%}
          {%- for one in __application_answers.results | rejectattr('status', '==', 200) -%}
          {%- set _ = found.append(one.item ~ ': ' ~ one.msg) -%}
          {%- endfor -%}
          {{ found }}

- name: check | Read the feature flags back from the application
  when: not ansible_check_mode and application_flags | length > 0 and application_flags_url | length > 0
  vars:
    __application_flags_wrong: >-
      {{ lookup('ansible.builtin.file', application_flags)
         | fraiseql.resilience.flags_differences(__application_flags_used.json | default(none), application_flags_context)
         if __application_flags_used.status == 200 else [application_flags_url ~ ': ' ~ __application_flags_used.msg] }}
  block:
    - name: check | Wait until the application uses the values of its feature flags
      ansible.builtin.uri:
        url: "{{ application_flags_url }}"
        method: POST
        body: {context: "{{ application_flags_context }}"}
        body_format: json
        timeout: 5
        use_proxy: false
      register: __application_flags_used
      failed_when: __application_flags_wrong | length > 0
      until: __application_flags_used is succeeded or now().timestamp() > __application_awaited | float
      retries: "{{ application_ready_seconds }}"
      delay: 1

  rescue:
    - name: check | Report which feature flags the application does not use
      fraiseql.resilience.require:
        that: false
        message: >-
          {{ __application_unit }} on {{ inventory_hostname }} does not use its feature flags after {{ application_ready_seconds }} s:
          {{ __application_flags_wrong | join('; ') }}
        next_step: check that the service reads /etc/fraiseql-resilience/flags.json again after application_reload_command
        changed: true

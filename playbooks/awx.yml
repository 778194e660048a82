---
# Purpose, examples and inputs: awx.meta.yml
- name: Create the job templates, workflows and schedules in AWX
  hosts: localhost
  gather_facts: false
  vars_files: [../awx/controller/objects.yml]
  vars:
    ansible_become: false
    ansible_connection: local
    # The system log is no place for tokens.
    ansible_no_target_syslog: true
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    api: "{{ aap_hostname.rstrip('/') }}{{ lookup('ansible.builtin.env', 'CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX') | default('/api/', true) }}v2"
    project_organization: "{{ controller_templates[0].organization }}"
    needed_playbooks: "{{ controller_templates | map(attribute='playbook') | unique }}"
  module_defaults:
    ansible.builtin.uri:
      headers: {Authorization: "Bearer {{ aap_token }}"}
      validate_certs: "{{ aap_validate_certs | default(true) }}"
    group/awx.awx.controller:
      controller_host: "{{ aap_hostname }}"
      controller_oauthtoken: "{{ aap_token }}"
      request_timeout: 60
      validate_certs: "{{ aap_validate_certs | default(true) }}"
  tasks:
    - name: Check that the variables for AWX are set
      fraiseql.resilience.require:
        that: missing | length == 0
        message: "These variables for AWX are not set: {{ missing | join(', ') }}"
        next_step: set them as in docs/how-to/awx.md, then run this command again
      vars:
        needed: [aap_hostname, aap_token, resilience_awx_credentials, resilience_awx_image, resilience_awx_inventory,
                 resilience_awx_project, resilience_awx_token, resilience_cluster, resilience_evidence_key]
        missing: "{{ needed | zip(query('ansible.builtin.vars', *needed, default='')) | rejectattr(1) | map(attribute=0) }}"

    - name: Check that resilience_evidence_key is a private key
      fraiseql.resilience.require:
        that: key is file and 'PRIVATE KEY' in content
        message: "{{ key }} (resilience_evidence_key) is not a file with a private key, so jobs could not sign their evidence"
        next_step: create a key as in docs/how-to/evidence.md, or correct resilience_evidence_key. Then run this command again
      vars: &key
        key: "{{ resilience_evidence_key | expanduser | realpath }}"
        content: "{{ lookup('ansible.builtin.file', key) }}"
        # In base64, the header of an OpenSSH key whose cipher is "none".
        without_cipher: b3BlbnNzaC1rZXktdjEAAAAABG5vbmU

    - name: Check that resilience_evidence_key has no passphrase
      fraiseql.resilience.require:
        that: without_cipher in content if 'OPENSSH PRIVATE KEY' in content else 'ENCRYPTED' not in content
        message: "{{ key }} (resilience_evidence_key) has a passphrase, so jobs could not sign their evidence"
        next_step: create a key without a passphrase as in docs/how-to/evidence.md, then run this command again
      vars: *key

    # Otherwise, the first approved failover would find out that jobs send their token only over TLS.
    - name: Check that jobs can read approvals over TLS
      fraiseql.resilience.require:
        that: address is match('https://', ignorecase=true)
        message: "Jobs would ask {{ address }} who approved them, but they need an address that begins with https://"
        next_step: set aap_hostname, or resilience_awx_url for jobs only, to such an address. Then run this command again
      vars:
        address: "{{ resilience_awx_url | default(aap_hostname, true) }}"

    - name: Find the project in AWX
      ansible.builtin.uri:
        url: "{{ api }}/projects/?name={{ resilience_awx_project | urlencode }}&organization__name={{ project_organization | urlencode }}"
        status_code: [-1, 200, 401, 403, 404]
      register: projects
      check_mode: false

    - name: Check that the API of AWX answers
      fraiseql.resilience.require:
        that: projects.status not in [-1, 404]
        message: "The API of AWX does not answer at {{ api }}: {{ projects.msg }}"
        next_step: >-
          correct aap_hostname, then run this command again. Behind the gateway of Ansible Automation Platform, set the environment variable
          CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX to /api/controller/

    - name: Check that AWX accepts the token
      fraiseql.resilience.require:
        that: projects.status == 200
        message: "{{ aap_hostname }} refuses the token in aap_token (HTTP {{ projects.status }}): it is wrong, or it expired"
        next_step: create a token in AWX (your user, Tokens, scope Write), set aap_token to it, and run this command again

    # Otherwise, the first approved failover would find out that this token is wrong.
    - name: Try the token with which jobs read approvals
      ansible.builtin.uri:
        url: "{{ api }}/workflow_approvals/?page_size=1"
        headers: {Authorization: "Bearer {{ resilience_awx_token }}"}
        status_code: [200, 401, 403]
      register: approvals
      check_mode: false

    - name: Check that AWX accepts the token with which jobs read approvals
      fraiseql.resilience.require:
        that: approvals.status == 200
        message: "{{ aap_hostname }} refuses the token in resilience_awx_token (HTTP {{ approvals.status }}): it is wrong, or it expired"
        next_step: >-
          create a token of a system auditor in AWX (scope Read), set resilience_awx_token to it, and run this command again with
          -e resilience_awx_update_secrets=true

    - name: Check that AWX has the project
      fraiseql.resilience.require:
        that: projects.json.count == 1
        message: "AWX has no project {{ resilience_awx_project }} in the organization {{ project_organization }} that the owner of the token can see"
        next_step: >-
          create the project in AWX as in docs/how-to/awx.md, or correct resilience_awx_project or resilience_awx_organization. Then run this
          command again

    - name: List the playbooks of the project
      ansible.builtin.uri:
        url: "{{ api }}/projects/{{ projects.json.results[0].id }}/playbooks/"
      register: playbooks
      check_mode: false

    - name: Check that the project has the playbooks of this collection
      fraiseql.resilience.require:
        that: lacking | length == 0
        message: "The project {{ resilience_awx_project }} lacks {{ lacking | join(', ') }}"
        next_step: >-
          copy the content of the collection's folder awx into the top folder of the project's repository, commit it, and synchronize the
          project in AWX. Then run this command again
      vars:
        lacking: "{{ needed_playbooks | difference(playbooks.json) | sort }}"

    - name: Create the execution environment
      awx.awx.execution_environment:
        name: "{{ item.name }}"
        image: "{{ item.image }}"
      loop: "{{ controller_execution_environments }}"
      loop_control: &label
        label: "{{ item.name }}"

    - name: Create the credential type for the key that signs evidence
      awx.awx.credential_type:
        name: "{{ item.name }}"
        description: "{{ item.description }}"
        kind: "{{ item.kind }}"
        inputs: "{{ item.inputs }}"
        injectors: "{{ item.injectors | to_json | replace('{  {', '{' * 2) | from_json }}"
      loop: "{{ controller_credential_types }}"
      loop_control: *label

    - name: Create the credentials that sign evidence and read who approved a job
      awx.awx.credential:
        name: "{{ item }}"
        organization: "{{ credential.organization }}"
        credential_type: "{{ credential.credential_type }}"
        inputs: "{{ credential.inputs }}"
        update_secrets: "{{ credential.update_secrets }}"
      # Ansible prints the item of a task that failed, so the item is only the name.
      loop: "{{ controller_credentials | map(attribute='name') }}"
      vars:
        credential: "{{ controller_credentials | selectattr('name', '==', item) | first }}"

    - name: Create the job templates with their surveys
      awx.awx.job_template:
        name: "{{ item.name }}"
        description: "{{ item.description }}"
        organization: "{{ item.organization }}"
        project: "{{ item.project }}"
        inventory: "{{ item.inventory }}"
        playbook: "{{ item.playbook }}"
        job_type: "{{ item.job_type }}"
        execution_environment: "{{ item.execution_environment }}"
        credentials: "{{ item.credentials }}"
        extra_vars: "{{ item.extra_vars | default({}) }}"
        ask_job_type_on_launch: "{{ item.ask_job_type_on_launch }}"
        survey_enabled: "{{ item.survey_enabled }}"
        survey_spec: "{{ item.survey_spec }}"
      loop: "{{ controller_templates }}"
      loop_control: *label

    - name: Create the workflows with their surveys
      awx.awx.workflow_job_template:
        name: "{{ item.name }}"
        description: "{{ item.description }}"
        organization: "{{ item.organization }}"
        allow_simultaneous: "{{ item.allow_simultaneous }}"
        survey_enabled: "{{ item.survey_enabled }}"
        survey_spec: "{{ item.survey_spec }}"
      loop: "{{ controller_workflows }}"
      loop_control: *label

    # With workflow_nodes of the module above, AWX would report each approval as changed in each run.
    - name: Create the steps of the workflows
      awx.awx.workflow_job_template_node:
        workflow_job_template: "{{ item.0.name }}"
        organization: "{{ item.0.organization }}"
        identifier: "{{ item.1.identifier }}"
        unified_job_template: "{{ item.1.unified_job_template | default(omit) }}"
        job_type: "{{ item.1.job_type | default(omit) }}"
        approval_node: "{{ item.1.approval_node | default(omit) }}"
      loop: "{{ controller_workflows | subelements('simplified_workflow_nodes') }}"
      loop_control: &step
        label: "{{ item.0.name }}: {{ item.1.identifier }}"

    # The module cannot create an approval and connect it in one call.
    - name: Connect each step of a workflow with the next one
      awx.awx.workflow_job_template_node:
        workflow_job_template: "{{ item.0.name }}"
        organization: "{{ item.0.organization }}"
        identifier: "{{ item.1.identifier }}"
        success_nodes: "{{ item.1.success_nodes }}"
      loop: "{{ controller_workflows | subelements('simplified_workflow_nodes') | selectattr('1.success_nodes', 'defined') }}"
      loop_control: *step

    - name: Create the schedules
      awx.awx.schedule:
        name: "{{ item.name }}"
        organization: "{{ item.organization }}"
        unified_job_template: "{{ item.unified_job_template }}"
        rrule: "{{ item.rrule }}"
        extra_data: "{{ item.extra_data }}"
      loop: "{{ controller_schedules }}"
      loop_control: *label

    - name: Show what AWX has now
      ansible.builtin.debug:
        msg: >-
          {{ aap_hostname }} {{ 'would have' if ansible_check_mode else 'has' }} {{ controller_templates | length }} job templates,
          {{ controller_workflows | length }} workflows and {{ controller_schedules | length }} schedules
      register: result_lines

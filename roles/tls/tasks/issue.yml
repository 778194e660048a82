---
# The key is made on the host and stays there. The authority's key stays on the control node.
- name: issue | Check whether the host's certificate is good for another year
  fraiseql.resilience.shell_info:
    cmd: |
      cert={{ __tls.cert | quote }}
      test -e "$cert" || exit 0
      echo exists
      test ! -e {{ __tls_unloaded }} || exit 0
      names=$(openssl x509 -in "$cert" -noout -ext subjectAltName | tr -d ' ' | tr , '\n' | grep ^DNS: | LC_ALL=C sort | xargs)
      [ "$names" = {{ __tls.alternative_names | select('match', 'DNS:') | sort(case_sensitive=true) | join(' ') | quote }} ] &&
        [ "$(openssl x509 -in "$cert" -noout -pubkey)" = "$(openssl pkey -in {{ __tls.key | quote }} -pubout)" ] &&
        openssl x509 -in "$cert" -noout -checkend {{ __resilience_renewal_seconds }} &&
        openssl verify -CAfile {{ __tls.ca | quote }} "$cert" &&
        openssl x509 -in "$cert" -noout -purpose | grep -qx 'SSL client : {{ __tls.is_client | ternary('Yes', 'No') }}' &&
        echo good
      true
  register: __tls_state
  changed_when: ansible_check_mode and 'good' not in __tls_state.stdout_lines

- name: issue | Give the host a new certificate
  when: "'good' not in __tls_state.stdout_lines and not ansible_check_mode"
  block:
    - name: issue | Install the library that makes keys
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: packages.yml
      vars:
        resilience_packages: [openssl, python3-cryptography]

    - name: issue | Make the host's private key
      community.crypto.openssl_privatekey:
        path: "{{ __tls.key }}"
        type: ECC
        curve: secp256r1
        regenerate: never
        owner: root
        group: "{{ __tls.group }}"
        mode: "0640"

    - name: issue | Request a certificate for the host's address
      community.crypto.openssl_csr_pipe:
        privatekey_path: "{{ __tls.key }}"
        common_name: "{{ __tls.common_name }}"
        subject_alt_name: "{{ __tls.alternative_names }}"
        key_usage: [digitalSignature]
        key_usage_critical: true
        extended_key_usage: "{{ ['serverAuth'] + ['clientAuth'] * __tls.is_client }}"
      register: __tls_request

    - name: issue | Sign the request on the control node
      delegate_to: localhost
      vars:
        ansible_become: false
      block:
        - name: issue | Read what the host has requested
          community.crypto.openssl_csr_info:
            content: "{{ __tls_request.csr }}"
          register: __tls_asked

        # The certificate gets all that the request has. A host in the hands of an attacker could ask for the name of another one.
        - name: issue | Check that the host requests only its own names
          fraiseql.resilience.require:
            that:
              - __tls_asked.subject_ordered == [['commonName', __tls.common_name]]
              - __tls_asked.subject_alt_name | sort == __tls.alternative_names | sort
              - __tls_asked.extensions_by_oid | sort == ['2.5.29.15', '2.5.29.17', '2.5.29.37']
              - __tls_asked.key_usage == ['Digital Signature']
              - __tls_asked.extended_key_usage | sort == ['TLS Web Client Authentication'] * __tls.is_client + ['TLS Web Server Authentication']
            message: >-
              {{ inventory_hostname }} has requested another certificate than one for {{ __tls.alternative_names | join(', ') }}, so it
              gets none
            next_step: write an IPv6 address in its shortest form. If that is not the cause, find out who has changed the host

        - name: issue | Sign the host's certificate
          community.crypto.x509_certificate_pipe:
            csr_content: "{{ __tls_request.csr }}"
            provider: ownca
            ownca_content: "{{ lookup('ansible.builtin.file', resilience_tls_ca) }}"
            ownca_privatekey_content: "{{ resilience_tls_ca_key }}"
            # The clock of a host may be behind.
            ownca_not_before: -1d
            ownca_not_after: +825d
          register: __tls_signed

    # If the run is killed before the services have loaded the certificate, the mark lets the next run issue another one.
    - name: issue | Install the host's certificate
      fraiseql.resilience.files:
        files:
          - {dest: /etc/fraiseql-resilience, directory: true, mode: "0755"}
          - {dest: "{{ __tls_unloaded }}", content: ""}
          - {dest: "{{ __tls.cert }}", content: "{{ __tls_signed.certificate }}", group: "{{ __tls.group }}"}

    - name: issue | Let running services load the renewed certificate
      ansible.builtin.include_tasks: reload.yml
      # The programs of monitoring read their certificate at each connection.
      when: "'exists' in __tls_state.stdout_lines and __tls == resilience_host.tls"

    - name: issue | Remove the mark that services have not loaded the certificate
      fraiseql.resilience.owned_files:
        files:
          - {dest: "{{ __tls_unloaded }}", state: absent}

---
# The key is made on the host and stays there. The authority's key stays on the control node.
- name: issue | Check whether the host's certificate is good for another year
  fraiseql.resilience.shell_info:
    cmd: |
      cd {{ tls_directory | quote }} 2>/dev/null && test -e host.crt || exit 0
      echo exists
      test ! -e /etc/fraiseql-resilience/certificate-unloaded || exit 0
      [ "$(openssl x509 -in host.crt -noout -pubkey)" = "$(openssl pkey -in host.key -pubout)" ] &&
        openssl x509 -in host.crt -noout -checkend {{ __resilience_renewal_seconds }} &&
        openssl verify -CAfile ca.crt -verify_hostname {{ __resilience_shared_name }} host.crt &&
        openssl x509 -in host.crt -noout -ext subjectAltName | tr -d ' ' | tr , '\n' | grep -qxF {{ ('DNS:' ~ resilience_address) | quote }} &&
        echo good
      true
  register: __tls_state
  changed_when: ansible_check_mode and 'good' not in __tls_state.stdout_lines

- name: issue | Give the host a new certificate
  when: "'good' not in __tls_state.stdout_lines and not ansible_check_mode"
  vars:
    # pgBackRest looks for an IP address among the names, PostgreSQL among the addresses.
    __tls_names: >-
      {{ ['DNS:' ~ resilience_address, 'DNS:' ~ __resilience_shared_name]
         + (['IP:' ~ resilience_address] if resilience_address is match('([0-9.]+|.*:.*)$') else []) }}
  block:
    - name: issue | Install the library that makes keys
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: packages.yml
      vars:
        resilience_packages: [openssl, python3-cryptography]

    - name: issue | Make the host's private key
      community.crypto.openssl_privatekey:
        path: "{{ tls_directory }}/host.key"
        type: ECC
        curve: secp256r1
        regenerate: never
        owner: root
        group: "{{ tls_group }}"
        mode: "0640"

    - name: issue | Request a certificate for the host's address
      community.crypto.openssl_csr_pipe:
        privatekey_path: "{{ tls_directory }}/host.key"
        common_name: "{{ resilience_address }}"
        subject_alt_name: "{{ __tls_names }}"
        key_usage: [digitalSignature]
        key_usage_critical: true
        extended_key_usage: [serverAuth, clientAuth]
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
              - __tls_asked.subject_ordered == [['commonName', resilience_address]]
              - __tls_asked.subject_alt_name | sort == __tls_names | sort
              - __tls_asked.extensions_by_oid | sort == ['2.5.29.15', '2.5.29.17', '2.5.29.37']
              - __tls_asked.key_usage == ['Digital Signature']
              - __tls_asked.extended_key_usage | sort == ['TLS Web Client Authentication', 'TLS Web Server Authentication']
            message: >-
              {{ inventory_hostname }} has requested another certificate than one for {{ __tls_names | join(', ') }}, so it gets none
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
          - {dest: /etc/fraiseql-resilience/certificate-unloaded, content: ""}
          - {dest: "{{ tls_directory }}/host.crt", content: "{{ __tls_signed.certificate }}", group: "{{ tls_group }}"}

    - name: issue | Let running services load the renewed certificate
      ansible.builtin.include_tasks: reload.yml
      when: "'exists' in __tls_state.stdout_lines"

    - name: issue | Remove the mark that services have not loaded the certificate
      fraiseql.resilience.owned_files:
        files:
          - {dest: /etc/fraiseql-resilience/certificate-unloaded, state: absent}

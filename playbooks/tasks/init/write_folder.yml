---
# Included on one host, for the control node. Needs: folder, proposal.
- name: init | write_folder | Check that an inventory can be written for these hosts
  fraiseql.resilience.require:
    that: proposal.problems | length == 0
    message: "{{ proposal.problems | join('. ') }}"
    kind: input

- name: init | write_folder | Show the inventory that a run would write
  ansible.builtin.debug:
    msg: "{{ lookup('ansible.builtin.template', 'init/inventory.yml.j2').splitlines() }}"
  when: ansible_check_mode

# The folder gets its name last. So a killed run leaves no inventory that lacks its secrets.
- name: init | write_folder | Write the inventory and the secrets
  when: not ansible_check_mode
  delegate_to: localhost
  vars:
    ansible_become: false
    unfinished: "{{ folder | dirname }}/.{{ folder | basename }}.unfinished"
  block:
    - name: init | write_folder | Remove what a killed run has left
      ansible.builtin.file:
        path: "{{ unfinished }}"
        state: absent

    - name: init | write_folder | Create the folders
      ansible.builtin.file:
        path: "{{ unfinished }}/group_vars/{{ resilience_cluster }}"
        state: directory
        mode: "0700"

    - name: init | write_folder | Create the key of the certificate authority
      community.crypto.openssl_privatekey_pipe:
        type: ECC
        curve: secp256r1
      register: authority_key
      no_log: true

    - name: init | write_folder | Describe the certificate authority
      community.crypto.openssl_csr_pipe:
        privatekey_content: "{{ authority_key.privatekey }}"
        common_name: "Hosts of {{ resilience_cluster }}"
        use_common_name_for_san: false
        basic_constraints: ["CA:TRUE", "pathlen:0"]
        basic_constraints_critical: true
        key_usage: [keyCertSign, cRLSign]
        key_usage_critical: true
      register: authority

    - name: init | write_folder | Create the certificate authority
      community.crypto.x509_certificate:
        path: "{{ unfinished }}/ca.crt"
        csr_content: "{{ authority.csr }}"
        privatekey_content: "{{ authority_key.privatekey }}"
        provider: selfsigned
        selfsigned_not_before: -1d
        selfsigned_not_after: +7300d
        mode: "0644"

    - name: init | write_folder | Create the key that signs evidence
      community.crypto.openssh_keypair:
        path: "{{ unfinished }}/evidence_key"
        type: ed25519
        comment: "evidence of {{ resilience_cluster }}"

    - name: init | write_folder | Keep the key that signs evidence out of Git
      ansible.builtin.copy:
        content: "/evidence_key\n"
        dest: "{{ unfinished }}/.gitignore"
        mode: "0644"

    - name: init | write_folder | Write the inventory, and the secrets for Ansible Vault
      ansible.builtin.template:
        src: "init/{{ item.name }}.j2"
        dest: "{{ unfinished }}/{{ item.dest }}"
        mode: "{{ item.mode }}"
      loop:
        - {name: inventory.yml, dest: inventory.yml, mode: "0644"}
        - {name: vault.yml, dest: "group_vars/{{ resilience_cluster }}/vault.yml", mode: "0600"}
      loop_control:
        label: "{{ item.dest }}"
      diff: false

    - name: init | write_folder | Give the folder its name
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -c, "import os, sys; os.rename(*sys.argv[1:])", "{{ unfinished }}", "{{ folder }}"]
      changed_when: true

    - name: init | write_folder | Show what to do next
      ansible.builtin.debug:
        msg:
          - "Wrote {{ resilience_cluster }}/inventory.yml, and {{ vault }} with new passwords and keys."
          - "1. Write the bucket and a mail address into inventory.yml, and the bucket's key into vault.yml."
          - "2. Run: ansible-playbook -i {{ resilience_cluster }}/inventory.yml fraiseql.resilience.site"
          - "3. vault.yml is not encrypted yet. Before you commit it, run: ansible-vault encrypt {{ vault }}"
          - "   Playbooks then need the option --ask-vault-pass."
          - "4. Keep a copy of the folder {{ resilience_cluster }}, and the vault's password, in a second place. No backup can be read without them."
      vars:
        vault: "{{ resilience_cluster }}/group_vars/{{ resilience_cluster }}/vault.yml"
      register: result_lines

---
short_description: &purpose Look at some hosts, and write an inventory and secrets that fit them.
description: |
  No host is changed. The playbook writes a new folder with the cluster's name into the working directory, and never changes one that
  exists. The folder has inventory.yml, a file for Ansible Vault with passwords and keys, a certificate authority, and a key that signs
  evidence.

  All hosts become members. With two or more, each one is also a gateway. With three or more new hosts, Patroni fails over.
argument_specs:
  init:
    short_description: *purpose
    examples: |
      ansible-playbook -i db1,db2,db3, fraiseql.resilience.init -e resilience_cluster=orders
      … --user ops --become        if root cannot log in
    options:
      resilience_cluster:
        description: Name of the new cluster, and of the folder.
        type: str
        context: {bound: false}

---
# Included on the repository host. Includes itself again until the backup has ended. Needs: backup_program, backup_instance, backup_token.
# Sets: backup_line, the backup's entry in the catalogue, or empty if the run left no entry.
- name: backup | await_backup | Wait until the backup advances by 10 % or ends
  ansible.builtin.command:
    argv: [
      "{{ backup_program }}", progress, "{{ backup_instance }}", --token, "{{ backup_token }}", --wait, "60",
      --beyond, "{{ ((looked.stdout | default('{}', true) | from_json) if looked is defined else {}).percent | default(0, true) }}"
    ]
  register: looked
  changed_when: false

- name: backup | await_backup | Show the progress of the backup
  ansible.builtin.debug:
    msg: >-
      {{ '%.0f %%' | format(seen.percent) if seen.percent is not none else 'not copying: it is starting, or is being verified' }},
      {{ seen.elapsed_seconds }} s{{ '' if seen.left_seconds is none else ', about %d s left' | format(seen.left_seconds) }}
  vars:
    seen: "{{ looked.stdout | from_json }}"
  when: seen.running

- name: backup | await_backup | Store the result of the backup in a variable
  ansible.builtin.set_fact:
    backup_line: "{{ (looked.stdout | from_json).line }}"

- name: backup | await_backup | Keep waiting for the backup
  ansible.builtin.include_tasks: await_backup.yml
  when: (looked.stdout | from_json).running

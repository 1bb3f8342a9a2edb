name: Bug report
description: Report an error in Vitrine or a difference from a real cluster.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: You can write in English or Chinese. Please report vulnerabilities privately, as described in SECURITY.md.
  - type: textarea
    id: link
    attributes:
      label: Share link
      description: >-
        When the problem occurs, select **Menu** > **Report a problem here** > **Copy text**, then paste the text below.
        It includes a link that lets us replay your session.
        The link contains your commands and files, so make sure that they don't include secrets.
        If you used the command line, paste the command and its output instead.
    validations:
      required: true
  - type: textarea
    id: happened
    attributes:
      label: What happened, and what did you expect?
      description: If a real cluster behaves differently, paste its output and include its Kubernetes version.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: Your browser and its version, or the output of `npm run vitrine -- --version` and `node --version`.

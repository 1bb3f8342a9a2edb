name: Bug report
description: Vitrine fails, or its cluster behaves differently from a real one.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: You may write in English or Chinese. Please report a vulnerability privately, as SECURITY.md describes.
  - type: textarea
    id: link
    attributes:
      label: Share link
      description: >-
        When it goes wrong, press "?" on the page and then "Report a mistake", and paste the text. Its link lets us replay what you saw.
        The link contains your commands and files, so make sure that they hold no secret.
        If you used the command line, paste the command and its output instead.
    validations:
      required: true
  - type: textarea
    id: happened
    attributes:
      label: What happened, and what did you expect?
      description: If a real cluster behaves differently, paste its output and name its version.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: Your browser, or the output of `npm run vitrine -- --version` and `node --version`.

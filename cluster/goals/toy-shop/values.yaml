# Run on any node.
nodeSelector: {}

# Change the color, and nothing else.
env:
  - { name: COLOR, value: green }

# Get the stock from the north.
stock:
  global:
    region: north

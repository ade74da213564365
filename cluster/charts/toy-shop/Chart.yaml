apiVersion: v2
name: toy-shop
description: A toy shop with a subchart for its stock
version: 1.0.0
dependencies:
  - name: stock
    version: 1.0.0

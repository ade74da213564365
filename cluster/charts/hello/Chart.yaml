apiVersion: v2
name: hello
description: The smallest useful chart
version: 1.0.0

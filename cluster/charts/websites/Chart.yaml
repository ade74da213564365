apiVersion: v2
name: websites
description: The Website kind, which the cluster has an operator for
version: 1.0.0

apiVersion: v2
name: vault
version: 0.1.0

apiVersion: example.com/v1
kind: Database
metadata:
  name: books
spec: { members: 2 }

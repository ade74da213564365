apiVersion: v2
name: cache
description: A cache for the shop's short-lived data
version: 1.0.0
appVersion: "1.0"

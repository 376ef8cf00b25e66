apiVersion: v2
name: mesto
description: Desk booking for coworking spaces, on a cluster that forms and repairs itself
version: 0.8.0
appVersion: 0.8.0
# Pods are numbered from 1, and read their number from a label.
kubeVersion: ">=1.28.0-0"

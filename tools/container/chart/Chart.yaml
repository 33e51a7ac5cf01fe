apiVersion: v2
name: fedcat
description: A member's node of a federated data catalogue, with its web editor, harvests and backups
type: application
version: 0.12.0
appVersion: 0.12.0

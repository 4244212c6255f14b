---
apiVersion: v2
type: application
name: openwhisk
version: 1.0.1
description: The lab's fake of OpenWhisk's chart, with the same names of values, objects and labels
kubeVersion: ">=v1.19.0-r0"

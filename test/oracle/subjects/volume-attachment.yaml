manifest:
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata: { name: sample-attachment }
  spec: { attacher: disk.example.com, nodeName: one, source: { persistentVolumeName: disk } }
status: { attached: true }

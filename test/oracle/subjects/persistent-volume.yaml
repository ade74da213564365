manifest:
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: sample-volume }
  spec:
    capacity: { storage: 1Gi }
    accessModes: [ReadWriteOnce]
    persistentVolumeReclaimPolicy: Retain
    storageClassName: manual
    volumeMode: Filesystem
    claimRef: { namespace: elsewhere, name: data }
    hostPath: { path: /data, type: Directory }
    nodeAffinity:
      required:
        nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }]
status: { phase: Available, message: free }
cases:
  two sources: { create: { spec.nfs: { server: nfs, path: /data } } }
  local: { create: { spec.hostPath: null, spec.local: { path: /data } } }
  local without a node: { create: { spec.hostPath: null, spec.local: { path: /data }, spec.nodeAffinity: null } }
  local without a path: { create: { spec.hostPath: null, spec.local: {} } }
  a step back: { create: { spec.hostPath.path: /data/../etc } }
  the root recycled: { create: { spec.hostPath.path: /, spec.persistentVolumeReclaimPolicy: Recycle } }
  recycled: { create: { spec.persistentVolumeReclaimPolicy: Recycle } }
  nfs: { create: { spec.hostPath: null, spec.nfs: { server: nfs, path: /data }, spec.mountOptions: [hard] } }
  empty nfs: { create: { spec.hostPath: null, spec.nfs: {} } }
  relative nfs: { create: { spec.hostPath: null, spec.nfs: { server: nfs, path: data } } }
  csi: { create: { spec.hostPath: null, spec.csi: { driver: Disk.example.com, volumeHandle: a } } }
  empty csi: { create: { spec.hostPath: null, spec.csi: { nodePublishSecretRef: {} } } }
  a wrong driver: { create: { spec.hostPath: null, spec.csi: { driver: a_b, volumeHandle: a } } }
  iscsi: { create: { spec.hostPath: null, spec.iscsi: { targetPortal: 'disks:3260', iqn: 'iqn.2001-04.com.example:disk', lun: 0 } } }
  empty rbd: { create: { spec.hostPath: null, spec.rbd: {} } }
  an empty disk of AWS: { create: { spec.hostPath: null, spec.awsElasticBlockStore: {} } }
  one Pod and more: { create: { spec.accessModes: [ReadWriteOncePod, ReadWriteOnce] } }
  another capacity: { create: { spec.capacity.cpu: '1' } }
  no room: { create: { spec.capacity.storage: '0' } }
  less than no room: { create: { spec.capacity.storage: -1Gi } }
  a part of a byte: { create: { spec.capacity.storage: 100m } }
  larger: { update: { spec.capacity.storage: 2Gi } }
  a device: { update: { spec.volumeMode: Block } }
  a first node: { given: { spec.nodeAffinity: null }, update: { spec.nodeAffinity.required.nodeSelectorTerms: [{ matchExpressions: [{ key: a, operator: Exists }] }] } }
  a class of old: { create: { 'metadata.annotations["volume.beta.kubernetes.io/storage-class"]': manual } }
  a wrong class of old: { create: { 'metadata.annotations["volume.beta.kubernetes.io/storage-class"]': 'a b' } }
  a node by a field: { create: { 'spec.nodeAffinity.required.nodeSelectorTerms[0].matchFields': [{ key: spec.name, operator: In, values: [a] }] } }
  a label of old: { create: { 'spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key': beta.kubernetes.io/os } }
  a wrong iscsi name: { create: { spec.hostPath: null, spec.iscsi: { targetPortal: disks, iqn: disk, lun: 256 } } }
  an empty fc: { create: { spec.hostPath: null, spec.fc: {} } }
  a class of attributes: { create: { spec.volumeAttributesClassName: fast } }
  an invalid attributes class: { create: { spec.volumeAttributesClassName: Wrong Word! } }
  an empty attributes class: { create: { spec.volumeAttributesClassName: '' } }
  an attributes class removed: { given: { spec.local: null, spec.hostPath: null, spec.csi: { driver: example.com, volumeHandle: a }, spec.volumeAttributesClassName: fast }, update: { spec.volumeAttributesClassName: null } }

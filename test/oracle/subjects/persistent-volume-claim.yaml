needs:
  - { apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: sample-growing-class }, provisioner: kubernetes.io/no-provisioner, allowVolumeExpansion: true }
manifest:
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: data }
  spec:
    accessModes: [ReadWriteOnce]
    resources: { requests: { storage: 2Gi }, limits: { storage: 9Gi } }
    storageClassName: manual
    volumeMode: Filesystem
    volumeName: disk
    selector: { matchLabels: { disk: ssd } }
    dataSource: { kind: PersistentVolumeClaim, name: seed }
status: { phase: Bound, accessModes: [ReadWriteOnce], capacity: { storage: 2Gi } }
cases:
  one Pod and more: { create: { spec.accessModes: [ReadWriteOncePod, ReadWriteOnce] } }
  no room: { create: { spec.resources.requests.storage: '0' } }
  less than no room: { create: { spec.resources.requests.storage: -1Gi } }
  a part of a byte: { create: { spec.resources.requests.storage: 100m } }
  a snapshot: { create: { spec.dataSource: { apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: a } } }
  two sources: { create: { spec.dataSourceRef: { kind: PersistentVolumeClaim, name: other } } }
  a source of any kind: { create: { spec.dataSource: null, spec.dataSourceRef: { apiGroup: example.com, kind: Seed, name: a } } }
  a source without a group: { create: { spec.dataSource: null, spec.dataSourceRef: { kind: Seed, name: a } } }
  larger while it waits: { update: { spec.resources.requests.storage: 3Gi } }
  smaller while it waits: { update: { spec.resources.requests.storage: 1Gi } }
  larger in a fixed class: { givenStatus: { status.phase: Bound }, update: { spec.resources.requests.storage: 3Gi } }
  larger in a growing class: { given: { spec.storageClassName: sample-growing-class }, givenStatus: { status.phase: Bound }, update: { spec.resources.requests.storage: 3Gi } }
  smaller: { givenStatus: { status.phase: Bound, status.capacity.storage: 2Gi }, update: { spec.resources.requests.storage: 1Gi } }
  a first volume: { given: { spec.volumeName: null }, update: { spec.volumeName: disk } }
  a device: { update: { spec.volumeMode: Block } }
  a capacity below 0: { status: { status.capacity.storage: '-1' } }
  a class of old: { create: { 'metadata.annotations["volume.beta.kubernetes.io/storage-class"]': manual } }
  a class of attributes: { create: { spec.volumeAttributesClassName: fast } }
  a status at once: { create: { status.phase: Bound } }
  a source in another namespace: { create: { spec.dataSource: null, spec.dataSourceRef: { kind: PersistentVolumeClaim, name: a, namespace: b } } }
  an invalid attributes class: { create: { spec.volumeAttributesClassName: Wrong Word! } }
  an empty attributes class: { create: { spec.volumeAttributesClassName: '' } }
  an attributes class while it waits: { update: { spec.volumeAttributesClassName: fast } }
  an attributes class once bound: { givenStatus: {}, update: { spec.volumeAttributesClassName: fast } }
  an attributes class removed before it applies: { given: { spec.volumeAttributesClassName: fast }, givenStatus: {}, update: { spec.volumeAttributesClassName: null } }
  an attributes class removed: { given: { spec.volumeAttributesClassName: fast }, givenStatus: { status.currentVolumeAttributesClassName: fast }, update: { spec.volumeAttributesClassName: null } }
  an attributes class emptied: { given: { spec.volumeAttributesClassName: fast }, givenStatus: { status.currentVolumeAttributesClassName: fast }, update: { spec.volumeAttributesClassName: '' } }

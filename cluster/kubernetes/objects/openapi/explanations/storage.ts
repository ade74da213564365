/** `kubectl explain` descriptions for volumes and storage. See `../explain.ts` for the format. */
export const storageExplanations = {
  'v1.Volume': {
    '': "A directory that a Pod's containers can mount. Specify a name and exactly one source.",
    name: 'The name that `volumeMounts` use to refer to the volume.',
    emptyDir: "An empty directory that's deleted along with the Pod.",
    configMap: 'Exposes each entry in a ConfigMap as a file.',
    secret: 'Exposes each entry in a Secret as a file.',
    persistentVolumeClaim: 'Storage that outlives the Pod.',
    hostPath: 'A directory on the node. This is dangerous because it lets the Pod modify its node.',
    projected: 'Combines several sources in one directory.',
    downwardAPI: 'Exposes information about the Pod itself as files.',
  },
  'v1.PersistentVolumeClaim': {
    '': 'A request for storage. The cluster finds or creates a matching PersistentVolume, and Pods mount the claim.',
  },
  'v1.PersistentVolumeClaimSpec': {
    '': "The storage that you're requesting.",
    accessModes:
      '`ReadWriteOnce`: one node at a time can write. `ReadOnlyMany`: many nodes can read. `ReadWriteMany`: many nodes can write.',
    resources: 'How much storage to request, such as `requests: {storage: 10Gi}`.',
    storageClassName: 'The class of storage. If omitted, the default class is used.',
    volumeName: 'The PersistentVolume that the claim is bound to.',
  },
  'v1.PersistentVolume': {
    '': 'A piece of storage that outlives Pods, such as a cloud disk.',
  },
  'v1.PersistentVolumeSpec': {
    '': 'The properties of the storage.',
    capacity: 'The size of the volume, such as `storage: 10Gi`.',
    accessModes: 'How many nodes can use it, and whether they can write.',
    persistentVolumeReclaimPolicy:
      'What happens to the data when the claim is deleted: `Retain` keeps it, and `Delete` removes it.',
    storageClassName: 'The class that this volume belongs to.',
    claimRef: 'The claim that this volume is bound to.',
  },
  'storage.k8s.io/v1.StorageClass': {
    '': 'A class of storage, and the provisioner that creates it when a claim requests it.',
    provisioner: 'The program that creates the volumes.',
    reclaimPolicy: 'What happens to the data when the claim is deleted. Defaults to `Delete`.',
    volumeBindingMode:
      'With `WaitForFirstConsumer`, the volume is created when the first Pod needs it, close to that Pod.',
  },
  'storage.k8s.io/v1.VolumeAttributesClass': {
    '': 'Volume settings that a CSI driver can change later, such as IOPS. This cluster only stores them.',
  },
} as const;

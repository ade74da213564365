/** Texts for `kubectl explain` about files that stay. `../explain.ts` says how to read this. */
export const storageExplanations = {
  'v1.Volume': {
    '': 'A directory that the containers of a Pod can mount. Give it a name and exactly one source.',
    name: 'The name by which `volumeMounts` find the volume.',
    emptyDir: 'An empty directory that is gone together with the Pod.',
    configMap: 'Each entry of a ConfigMap as a file.',
    secret: 'Each entry of a Secret as a file.',
    persistentVolumeClaim: 'Storage that stays when the Pod is gone.',
    hostPath: 'A directory of the node. It is dangerous, because a Pod can then change its node.',
    projected: 'Several sources in one directory.',
    downwardAPI: 'Facts about the Pod itself as files.',
  },
  'v1.PersistentVolumeClaim': {
    '': 'Asks for storage. The cluster finds or makes a PersistentVolume that fits, and Pods mount the claim.',
  },
  'v1.PersistentVolumeClaimSpec': {
    '': 'What storage you want.',
    accessModes:
      '`ReadWriteOnce`: one node at a time can write. `ReadOnlyMany`, `ReadWriteMany`: many nodes can read, or write.',
    resources: 'How much storage you want: `requests: {storage: 10Gi}`.',
    storageClassName: 'Which kind of storage. Without it, the default class is taken.',
    volumeName: 'The PersistentVolume that was found.',
  },
  'v1.PersistentVolume': {
    '': 'A piece of storage that outlives Pods, such as a disk in the cloud.',
  },
  'v1.PersistentVolumeSpec': {
    '': 'What the storage is like.',
    capacity: 'How much there is: `storage: 10Gi`.',
    accessModes: 'How many nodes can use it, and whether they can write.',
    persistentVolumeReclaimPolicy:
      'What becomes of the data when the claim is gone: `Retain` keeps them, `Delete` does not.',
    storageClassName: 'The class to which this storage belongs.',
    claimRef: 'The claim that has this storage.',
  },
  'storage.k8s.io/v1.StorageClass': {
    '': 'A kind of storage, and who makes it when a claim asks for it.',
    provisioner: 'The program that makes the volumes.',
    reclaimPolicy: 'What becomes of the data when the claim is gone. The default is `Delete`.',
    volumeBindingMode:
      'With `WaitForFirstConsumer`, the volume is made when the first Pod needs it, near to that Pod.',
  },
} as const;

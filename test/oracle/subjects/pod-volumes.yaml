manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    containers:
      - name: web
        image: 'nginx:1.27'
        volumeMounts:
          - { name: cache, mountPath: /cache, subPath: web, readOnly: true, mountPropagation: None, recursiveReadOnly: IfPossible }
        volumeDevices: [{ name: data, devicePath: /dev/data }]
    volumes:
      - { name: cache, emptyDir: { medium: Memory, sizeLimit: 1Gi } }
      - { name: data, persistentVolumeClaim: { claimName: data } }
      - { name: logs, hostPath: { path: /var/log, type: Directory } }
      - { name: shared, nfs: { server: nfs.example.com, path: /shared } }
      - { name: vault, csi: { driver: vault.example.com, nodePublishSecretRef: { name: vault } } }
vary: [spec.volumes, 'spec.containers[0].volumeMounts', 'spec.containers[0].volumeDevices']
cases:
  a name twice: { create: { 'spec.volumes[2].name': cache } }
  two sources: { create: { 'spec.volumes[2].emptyDir': {} } }
  a path twice: { create: { 'spec.containers[0].volumeMounts[1]': { name: logs, mountPath: /cache } } }
  a device that is mounted: { create: { 'spec.containers[0].volumeMounts[1]': { name: data, mountPath: /dev/data } } }
  a folder as a device: { create: { 'spec.containers[0].volumeDevices[0]': { name: logs, devicePath: /dev/../a } } }
  mounts in both directions: { create: { 'spec.containers[0].volumeMounts[0].mountPropagation': Bidirectional } }
  a path above: { create: { 'spec.containers[0].volumeMounts[0].subPath': /a/../b } }
  two inner paths: { create: { 'spec.containers[0].volumeMounts[0].subPathExpr': $(POD) } }
  a repository: { create: { 'spec.volumes[2]': { name: code, gitRepo: { repository: code.git } } } }
  a disk without a name: { create: { 'spec.volumes[2]': { name: disk, gcePersistentDisk: {} } } }
  a disk without an id: { create: { 'spec.volumes[2]': { name: disk, awsElasticBlockStore: {} } } }
  an image: { create: { 'spec.volumes[2]': { name: files, image: { reference: busybox } } } }
  a claim of its own: { create: { 'spec.volumes[2]': { name: own, ephemeral: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } } } } } }
  an empty claim of its own: { create: { 'spec.volumes[2]': { name: own, ephemeral: { volumeClaimTemplate: { metadata: { name: a } } } } } }
  no claim of its own: { create: { 'spec.volumes[2]': { name: own, ephemeral: {} } } }

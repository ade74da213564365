# What a Pod says about itself as a whole. Its containers, volumes and placement have subjects of their own.
needs:
  - { apiVersion: v1, kind: ServiceAccount, metadata: { name: web } }
manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    containers: [{ name: web, image: 'nginx:1.27' }]
    restartPolicy: OnFailure
    terminationGracePeriodSeconds: 20
    activeDeadlineSeconds: 600
    serviceAccountName: web
    automountServiceAccountToken: false
    enableServiceLinks: false
    shareProcessNamespace: true
    hostname: web
    subdomain: shop
    schedulerName: mine
    imagePullSecrets: [{ name: registry }]
    hostAliases: [{ ip: 192.0.2.1, hostnames: [db.local] }]
    dnsPolicy: None
    dnsConfig:
      nameservers: [192.0.2.53]
      searches: [example.com]
      options: [{ name: ndots, value: '2' }]
    readinessGates: [{ conditionType: example.com/ready }]
    os: { name: linux }
    securityContext:
      runAsUser: 1000
      runAsGroup: 1000
      runAsNonRoot: true
      fsGroup: 2000
      fsGroupChangePolicy: OnRootMismatch
      supplementalGroups: [3000]
      supplementalGroupsPolicy: Strict
      seLinuxChangePolicy: Recursive
      sysctls: [{ name: net.core.somaxconn, value: '1024' }]
      seccompProfile: { type: Localhost, localhostProfile: profiles/audit.json }
      appArmorProfile: { type: Localhost, localhostProfile: deny-write }
cases:
  a name with dots: { create: { metadata.name: web.shop } }
  a long name: { create: { metadata.name: '$repeat(a,64)' } }
  the old name of the account: { create: { spec.serviceAccountName: null, spec.serviceAccount: web } }
  a token: { create: { spec.automountServiceAccountToken: null } }
  the processes of the node: { create: { spec.hostPID: true } }
  the network of the node: { create: { spec.hostNetwork: true } }
  the memory of the node: { create: { spec.hostIPC: true, 'spec.securityContext.sysctls[0].name': kernel.shm_rmid_forced } }
  a parameter twice: { create: { 'spec.securityContext.sysctls[1]': { name: net.core.somaxconn, value: '1' } } }
  another port on the node: { create: { spec.hostNetwork: true, spec.securityContext: null, 'spec.containers[0].ports': [{ containerPort: 80, hostPort: 81 }] } }
  ports on the node: { create: { spec.hostNetwork: true, spec.securityContext: null, 'spec.containers[0].ports': [{ containerPort: 80 }] } }
  four nameservers: { create: { spec.dnsConfig.nameservers: [192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4] } }
  a nameserver of IPv6: { create: { spec.dnsConfig.nameservers: ['2001:db8::1'] } }
  an address with zeros: { create: { spec.dnsConfig.nameservers: [192.0.02.1], 'spec.hostAliases[0].ip': 192.0.02.1 } }
  a search that ends with a dot: { create: { spec.dnsConfig.searches: [example.com.] } }
  an alias twice: { create: { 'spec.hostAliases[1]': { ip: 192.0.2.1, hostnames: [other] } } }
  a secret twice: { create: { 'spec.imagePullSecrets[1].name': registry } }
  windows: { create: { spec.os.name: windows, 'spec.containers[0].securityContext': { privileged: true, runAsUser: 1 } } }
  options of windows: { create: { spec.securityContext.windowsOptions.runAsUserName: me } }
  a file for the usual seccomp: { create: { spec.securityContext.seccompProfile.type: RuntimeDefault } }
  a seccomp file above: { create: { spec.securityContext.seccompProfile.localhostProfile: ../a } }
  a name for the usual AppArmor: { create: { spec.securityContext.appArmorProfile.type: RuntimeDefault } }
  AppArmor by annotation: { create: { spec.securityContext: null, metadata.annotations: { container.apparmor.security.beta.kubernetes.io/web: localhost/deny-write } } }
  AppArmor of no container: { create: { spec.securityContext: null, metadata.annotations: { container.apparmor.security.beta.kubernetes.io/db: runtime/default } } }
  AppArmor of no form: { create: { spec.securityContext: null, metadata.annotations: { container.apparmor.security.beta.kubernetes.io/web: deny-write } } }
  AppArmor in two ways: { create: { 'spec.containers[0].securityContext.appArmorProfile.type': Unconfined, metadata.annotations: { container.apparmor.security.beta.kubernetes.io/web: runtime/default } } }
  seccomp by annotation: { create: { spec.securityContext: null, metadata.annotations: { seccomp.security.alpha.kubernetes.io/pod: runtime/default, container.seccomp.security.alpha.kubernetes.io/web: unconfined } } }
  seccomp of no form: { create: { spec.securityContext: null, metadata.annotations: { seccomp.security.alpha.kubernetes.io/pod: strict } } }
  critical by annotation: { create: { metadata.annotations: { scheduler.alpha.kubernetes.io/critical-pod: '' } } }
  a cost that is no number: { create: { metadata.annotations: { controller.kubernetes.io/pod-deletion-cost: high } } }
  a cost: { create: { metadata.annotations: { controller.kubernetes.io/pod-deletion-cost: '-5' } } }
  a mirror without a node: { create: { spec.serviceAccountName: null, spec.imagePullSecrets: null, metadata.annotations: { kubernetes.io/config.mirror: a } } }
  a priority of its own: { create: { spec.priority: 1000 } }
  no preemption of its own: { create: { spec.preemptionPolicy: Never } }
  a class of the system: { create: { spec.priorityClassName: system-node-critical } }
  a class that is not there: { create: { spec.priorityClassName: missing } }
  a runtime that is not there: { create: { spec.runtimeClassName: missing } }
  an overhead of its own: { create: { spec.overhead.cpu: 10m } }
  features that are off: { create: { spec.hostnameOverride: db, 'spec.containers[0].lifecycle.stopSignal': SIGUSR1, 'spec.containers[0].restartPolicy': Never, 'spec.containers[0].restartPolicyRules': [{ action: Restart, exitCodes: { operator: In, values: [42] } }] } }
  a variable from a file: { create: { 'spec.containers[0].env': [{ name: A, valueFrom: { fileKeyRef: { volumeName: data, path: a.env, key: A } } }] } }
  a trust bundle: { create: { spec.volumes: [{ name: ca, projected: { sources: [{ clusterTrustBundle: { name: example, path: ca.pem } }] } }] } }
  a Pod certificate: { create: { spec.volumes: [{ name: tls, projected: { sources: [{ podCertificate: { signerName: example.com/ca, keyType: ED25519, credentialBundlePath: tls.pem } }] } }] } }
  a user namespace: { create: { spec.hostUsers: false, 'spec.containers[0].securityContext.procMount': Unmasked } }
  a user namespace and host namespaces: { create: { spec.hostUsers: false, spec.hostNetwork: true, spec.hostPID: true, spec.hostIPC: true, spec.securityContext: null, spec.shareProcessNamespace: null } }
  a user namespace and a device: { create: { spec.hostUsers: false, spec.volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }], 'spec.containers[0].volumeDevices': [{ name: data, devicePath: /dev/data }] } }
  an unmasked proc without a user namespace: { create: { 'spec.containers[0].securityContext.procMount': Unmasked } }
  an unknown proc mount: { create: { 'spec.containers[0].securityContext.procMount': Other } }
  a user namespace on windows: { create: { spec.os.name: windows, spec.hostUsers: true, spec.securityContext: null, spec.shareProcessNamespace: null } }
  searches with underscores: { create: { spec.dnsConfig.searches: [_tcp.example.com, a_b.example.com, .] } }
  a mirror with a claim: { create: { spec.nodeName: one, spec.serviceAccountName: null, spec.imagePullSecrets: null, spec.resourceClaims: [{ name: gpu, resourceClaimName: gpu }], metadata.annotations: { kubernetes.io/config.mirror: a } } }
  a node later: { update: { spec.nodeName: node-1 } }
  a deadline later: { given: { spec.activeDeadlineSeconds: null }, update: { spec.activeDeadlineSeconds: 5 } }
  an earlier deadline: { update: { spec.activeDeadlineSeconds: 5 } }
  a deadline below zero: { update: { spec.activeDeadlineSeconds: -5 } }
  one more container: { update: { 'spec.containers[1]': { name: db, image: redis } } }
  a first init container: { update: { 'spec.initContainers': [{ name: db, image: redis }] } }
  an image with a space: { update: { 'spec.containers[0].image': 'nginx ' } }
  AppArmor later: { given: { spec.securityContext: null }, update: { metadata.annotations: { container.apparmor.security.beta.kubernetes.io/web: unconfined } } }

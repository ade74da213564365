/** The provisioner of the built-in StorageClass. */
export const builtInProvisioner = 'course/folder';

/**
 * The provisioners that this cluster serves: its own, plus those of kind, k3s, minikube, Docker
 * Desktop and MicroK8s, because tutorials use them.
 */
export const provisioners: readonly string[] = [
  builtInProvisioner,
  'rancher.io/local-path',
  'k8s.io/minikube-hostpath',
  'docker.io/hostpath',
  'microk8s.io/hostpath',
];

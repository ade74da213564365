/** The provisioner of the cluster's own StorageClass. */
export const ownProvisioner = 'course/folder';

/** The provisioners that create volumes here: ours, and those of kind, k3s, minikube, Docker Desktop and MicroK8s, which tutorials name. */
export const provisioners: readonly string[] = [
  ownProvisioner,
  'rancher.io/local-path',
  'k8s.io/minikube-hostpath',
  'docker.io/hostpath',
  'microk8s.io/hostpath',
];

const [major, minor, patch] = ['1', '34', '3'];

/** The Kubernetes version that the cluster follows and reports. */
export const kubernetesVersion = { major, minor, gitVersion: `v${major}.${minor}.${patch}` };

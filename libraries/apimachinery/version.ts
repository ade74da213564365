const major = '1';
const minor = '34';
const patch = '3';

/** The Kubernetes version that the cluster follows and reports. */
export const kubernetesVersion = { major, minor, gitVersion: `v${major}.${minor}.${patch}` };

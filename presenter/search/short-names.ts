/** kubectl's short names for resources, except those that are also ordinary words. */
export const shortNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cj: 'cronjob',
    cm: 'configmap',
    crd: 'customresourcedefinition',
    csr: 'certificatesigningrequest',
    ds: 'daemonset',
    ep: 'endpoints',
    hpa: 'horizontalpodautoscaler',
    netpol: 'networkpolicy',
    ns: 'namespace',
    pdb: 'poddisruptionbudget',
    pv: 'persistentvolume',
    pvc: 'persistentvolumeclaim',
    rs: 'replicaset',
    sa: 'serviceaccount',
    sc: 'storageclass',
    sts: 'statefulset',
    svc: 'service',
  }),
);

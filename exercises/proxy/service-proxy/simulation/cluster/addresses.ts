/** The simulated node. */
export const node = { name: 'n1', clusterCIDR: '10.244.0.0/16', address: '192.168.0.11' } as const;

/** The Service that every client connects to, and the port that its Pods listen on. */
export const web = { clusterIP: '10.96.0.7', port: 80, nodePort: 30_080, podPort: 8080 } as const;

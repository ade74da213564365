import type { Access } from '../kubernetes/apiserver/access.ts';

/** Credentials for tests and simulated clusters. Each user's token is the same as their name. */
export const testAccess: Access = {
  tokens: {
    you: { name: 'you', groups: ['system:masters'] },
    guest: { name: 'guest', groups: [] },
  },
  authorities: [],
  // This key isn't secret. It's the example from RFC 7515, appendix A.3.
  tokenKey: {
    kty: 'EC',
    crv: 'P-256',
    x: 'f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU',
    y: 'x_FEzRu9m36HLN_tue659LNpXW6pCyStikYjKIWI5a0',
    d: 'jpsQnnGQmL-YBIffH1136cspYG6-0iY7X1fCE9-E9LI',
  },
  serverAuthority: 'the certificate of a test',
};

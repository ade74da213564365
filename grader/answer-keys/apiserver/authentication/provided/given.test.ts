import { describe } from 'vitest';
import { bootstrapTokens } from './bootstrap-tokens.ts';
import { cleaner } from './cleaner.ts';
import { clientCertificates } from './client-certificates.ts';
import { impersonation } from './impersonation.ts';
import { knownUsers } from './known-users.ts';
import { serviceAccounts } from './service-accounts.ts';
import { signer } from './signer.ts';

// What the stub gives. Its suite tests only what learners write.
describe('Known users', knownUsers);
describe('Client certificates', clientCertificates);
describe('Service accounts', serviceAccounts);
describe('Bootstrap tokens', bootstrapTokens);
describe('Impersonation', impersonation);
describe('The signer', signer);
describe('The cleaner', cleaner);

import { describe } from 'vitest';
import { testAuthenticatedUsers } from './authenticated-users.ts';
import { testBootstrapTokens } from './bootstrap-tokens.ts';
import { testTokenCleaner } from './cleaner.ts';
import { testClientCertificates } from './client-certificates.ts';
import { testImpersonation } from './impersonation.ts';
import { testServiceAccounts } from './service-accounts.ts';
import { testBootstrapSigner } from './signer.ts';

// Tests the code that the stub provides. The hidden suite covers only what learners write.
describe('Authenticated users', testAuthenticatedUsers);
describe('Client certificates', testClientCertificates);
describe('Service accounts', testServiceAccounts);
describe('Bootstrap tokens', testBootstrapTokens);
describe('Impersonation', testImpersonation);
describe('Bootstrap signer', testBootstrapSigner);
describe('Token cleaner', testTokenCleaner);

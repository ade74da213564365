// @seed 1460420652
import { describe } from 'vitest';
import { testAnonymous } from './groups/anonymous.ts';
import { testAuthenticateRequest } from './groups/authenticate-request.ts';
import { testBearerTokens } from './groups/bearer-tokens.ts';
import { testChain } from './groups/chain.ts';
import { testServiceAccountTokens } from './groups/service-account-tokens.ts';
import { testTimeAndAudience } from './groups/time-and-audience.ts';

describe('Authenticator chain', testChain);
describe('Anonymous or 401', testAnonymous);
describe('Bearer tokens', testBearerTokens);
describe('Service account tokens', testServiceAccountTokens);
describe('Time and audience', testTimeAndAudience);
describe('Putting it together', testAuthenticateRequest);

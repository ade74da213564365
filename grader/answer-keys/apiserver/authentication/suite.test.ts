// @seed 1460420652
import { describe } from 'vitest';
import { allTogether } from './groups/all-together.ts';
import { bearerTokens } from './groups/bearer-tokens.ts';
import { chain } from './groups/chain.ts';
import { door } from './groups/door.ts';
import { serviceAccountTokens } from './groups/service-account-tokens.ts';
import { timeAndAudience } from './groups/time-and-audience.ts';

describe('Authenticator chain', chain);
describe('Anonymous or 401', door);
describe('Bearer tokens', bearerTokens);
describe('Service account tokens', serviceAccountTokens);
describe('Time and audience', timeAndAudience);
describe('Putting it together', allTogether);

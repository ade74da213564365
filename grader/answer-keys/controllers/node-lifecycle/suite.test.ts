// @seed 2108726149
import { describe } from 'vitest';
import { testEvictionTaints } from './groups/eviction-taints.ts';
import { testHeartbeats } from './groups/heartbeats.ts';
import { rate } from './groups/rate-limiting.ts';
import { silence } from './groups/silence.ts';
import { stories } from './groups/stories.ts';
import { turns } from './groups/turns.ts';
import { zones } from './groups/zones.ts';

describe('Heartbeats', () => {
  testHeartbeats();
  silence();
});
describe('Zones', zones);
describe('Rate limiting', rate);
describe('NoExecute taints', () => {
  testEvictionTaints();
  turns();
  stories();
});

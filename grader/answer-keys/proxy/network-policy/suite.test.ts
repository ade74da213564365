// @seed 618869349
import { describe } from 'vitest';
import { testIsolation } from './groups/isolation.ts';
import { testPeers } from './groups/peers.ts';
import { testPorts } from './groups/ports.ts';
import { testVerdict } from './groups/verdict.ts';

describe('Isolation', testIsolation);
describe('Peers', testPeers);
describe('Ports', testPorts);
describe('The verdict', testVerdict);

// @seed 618869349
import { describe } from 'vitest';
import { checkIsolation } from './groups/isolation.ts';
import { checkPeers } from './groups/peers.ts';
import { checkPorts } from './groups/ports.ts';
import { checkVerdict } from './groups/verdict.ts';

describe('Isolation', checkIsolation);
describe('Peers', checkPeers);
describe('Ports', checkPorts);
describe('The verdict', checkVerdict);

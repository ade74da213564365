// @seed 1243603397
import { describe } from 'vitest';
import { testInitContainers } from './groups/init-containers.ts';
import { testInsufficientResources } from './groups/insufficient-resources.ts';
import { testRequests } from './groups/requests.ts';
import { testScore } from './groups/score.ts';

describe('Insufficient resources', testInsufficientResources);
describe('What a Pod requests', testRequests);
describe('Init containers and overhead', testInitContainers);
describe('Score', testScore);

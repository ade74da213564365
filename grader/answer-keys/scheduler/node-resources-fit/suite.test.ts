// @seed 1243603397
import { describe } from 'vitest';
import { checkInitContainers } from './groups/init-containers.ts';
import { checkRequests } from './groups/requests.ts';
import { checkRoom } from './groups/room.ts';
import { checkScore } from './groups/score.ts';

describe('Insufficient resources', checkRoom);
describe('What a Pod requests', checkRequests);
describe('Init containers and overhead', checkInitContainers);
describe('Score', checkScore);

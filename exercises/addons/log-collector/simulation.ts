import { seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import { type CollectorPart, CollectorWorld } from './simulation/collector-world.ts';

/** Shows a log collector that can crash between delivering lines and saving its checkpoint. */
export const simulation: Simulation<CollectorPart> = {
  title: msg('A log collector'),
  about: msg(
    'A container prints numbered lines to a file, and the collector ships them to a store. Crash the collector, make the store reject lines, and delete files. Which lines end up missing, and which are duplicated?',
  ),
  begin: ({ LogCollector }, seed) => new CollectorWorld(LogCollector, seededRandom(seed)),
};

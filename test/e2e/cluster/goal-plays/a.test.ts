import { playGoals } from './play-goals.ts';

await playGoals('a');

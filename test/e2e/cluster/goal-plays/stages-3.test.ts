import { playGoals } from './play-goals.ts';

playGoals(3);

import { playGoals } from './play-goals.ts';

playGoals('endings hijklmnop');

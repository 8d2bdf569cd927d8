import { lanes, lock, updates } from './servers.ts';
import { sharing } from './sharing.ts';
import { chain, votes } from './teams.ts';

export const miniatures = { lanes, lock, updates, sharing, votes, chain };

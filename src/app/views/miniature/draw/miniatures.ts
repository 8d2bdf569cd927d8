import { relay } from './relay.ts';
import { lanes, lock, updates } from './servers.ts';
import { sharing } from './sharing.ts';
import { votes } from './votes.ts';

export const miniatures = { lanes, lock, updates, sharing, votes, relay };

import { relay } from './relay.ts';
import { bundles, lanes, lock, updates } from './servers.ts';
import { sharing } from './sharing.ts';
import { votes } from './votes.ts';

/** The small animated pictures on the Overview page, by the name that a system gives as its `picture`. */
export const miniatures = { lanes, lock, updates, bundles, sharing, votes, relay };

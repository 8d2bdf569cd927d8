import { computeDigests } from './rows.ts';

// The page passes the sampling rate as the worker's name.
postMessage(computeDigests(Number(self.name)));

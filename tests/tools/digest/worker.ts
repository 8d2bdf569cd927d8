import { computeDigests } from './rows.ts';

postMessage('started');
// The page passes the sampling rate as the worker's name.
postMessage(computeDigests(Number(self.name)));

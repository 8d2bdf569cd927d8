/** A worker thread of `npm run generate -- curves`. It answers each point's study with its result. */
import { parentPort } from 'node:worker_threads';
import type { Study } from '../../analysis/studies/study.ts';
import { computePoint } from './computePoint.ts';

parentPort?.on('message', (point: Study) => parentPort?.postMessage(computePoint(point)));

import { computeDigests } from './rows.ts';

process.stdout.write(JSON.stringify(computeDigests(Number(process.argv[2]))));

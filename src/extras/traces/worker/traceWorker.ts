import { expose } from 'comlink';
import { TraceService } from './service.ts';

expose(new TraceService());

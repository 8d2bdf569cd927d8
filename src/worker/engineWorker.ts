/** One script serves every role that needs the engine, so that the engine is downloaded and exported once. */
import { expose } from 'comlink';
import { withSandbox } from './programs/loadSandbox.ts';
import { type EngineRole, services } from './services.ts';

expose(withSandbox(services[self.name as EngineRole]()));

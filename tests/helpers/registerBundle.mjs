import { register } from 'node:module';

register('./bundleHook.mjs', import.meta.url);

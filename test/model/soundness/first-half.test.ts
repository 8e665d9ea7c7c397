import { testServices } from './suite.ts';

testServices(0);

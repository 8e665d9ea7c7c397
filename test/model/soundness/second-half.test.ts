import { testServices } from './suite.ts';

testServices(1);

#!/bin/bash
# Nobody types anything: the advertisement is on television, and the crowd comes.
sleep 1

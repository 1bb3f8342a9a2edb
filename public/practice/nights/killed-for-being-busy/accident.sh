#!/bin/bash
# Nobody types anything: the sale begins, and the crowd comes.
sleep 1

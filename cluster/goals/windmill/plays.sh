probe() {
  kubectl patch deployment windmill -p '{"spec": {"template": {"spec": {"containers": [{"name": "miller", "readinessProbe": {"httpGet": {"port": 8080}, "periodSeconds": 2, "failureThreshold": 2}, "livenessProbe": {'"$1"', "periodSeconds": 5, "failureThreshold": 6}}]}}}}'
}

# reaches: both probes ask the server
probe '"httpGet": {"port": 8080}'

# misses: a liveness probe that runs true
# says: would not be restarted
probe '"exec": {"command": ["true"]}'

# misses: a liveness probe that always fails
# says: would be restarted too
probe '"httpGet": {"port": 8081}'

# misses: a liveness probe that only opens a connection
# says: keeps its port open
probe '"tcpSocket": {"port": 8080}'

# misses: a liveness probe that begins after an hour
# says: for over a minute
probe '"httpGet": {"port": 8080}, "initialDelaySeconds": 3600'
